/** Rough weather for real peers, from a seed: {@code scripts/chaos.sh}; see {@code docs/internals/evidence.md}. */
package sensornet.chaos;
