/** Decides which readings have expired, even if a clock is wrong. Start with {@link AgeSearch}. */
package sensornet.replication.store.retention;
