/** Replaces, deletes and opens files that others may have open, which Windows makes hard. */
package sensornet.base.file;
