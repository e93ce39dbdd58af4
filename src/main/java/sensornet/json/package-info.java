/** Adapts Gson for the HTTP API, device messages and imports. Start with {@link sensornet.json.JsonReader}. */
package sensornet.json;
