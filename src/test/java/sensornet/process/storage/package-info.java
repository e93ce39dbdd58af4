/** Tests a running peer's files under damage, full disks, expiry and backups, and the fast paths that read them. */
package sensornet.process.storage;
