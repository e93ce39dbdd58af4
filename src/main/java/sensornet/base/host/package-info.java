/** Operating system integration: child processes, systemd and the terminal. Start with {@link Programs}. */
package sensornet.base.host;
