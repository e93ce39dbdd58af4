/**
 * Collects the group's findings, and detects hosts that are running but only partly working. Features only report findings. This package
 * alone decides whether all is well, so every display shows the same verdict. Start with {@link FindingList}.
 */
package sensornet.domain.health;
