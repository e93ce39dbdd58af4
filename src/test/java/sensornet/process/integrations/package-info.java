/** Tests peers together with other software: brokers, proxies, monitoring tools and Java programs. */
package sensornet.process.integrations;
