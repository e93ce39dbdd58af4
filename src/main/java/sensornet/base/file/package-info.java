/** Replaces, deletes and opens files that others may have open, which Windows makes hard, and checks rows against what was written. */
package sensornet.base.file;
