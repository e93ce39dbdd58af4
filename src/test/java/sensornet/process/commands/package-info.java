/** Tests the commands and HTTP routes against running peers. */
package sensornet.process.commands;
