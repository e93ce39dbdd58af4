/** What both bridges share: reading from the group, retries, options and metrics. Start with {@link GroupReader}. */
package sensornet.bridge.common;
