package sensornet.sim;

import sensornet.replication.wire.Message;

/** Every simulated message goes through this: the real codec. */
interface WireFormat {
    byte[] encode(Message message);

    Message decode(byte[] line);
}
