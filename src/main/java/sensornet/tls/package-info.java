/**
 * Who may talk to a peer: one PKCS12 file with a key, its certificate and the group's CA, and TLS with these. There are no loggers here,
 * because the command line reads these files before logging is set up. Start with {@link sensornet.tls.Tls}.
 */
package sensornet.tls;
