/** Adapts Gson for the HTTP API, device messages and imports. Start with {@link JsonReader}. */
package sensornet.base.json;
