<!-- The protocols of jgroups-raft's own raft.xml, without CLIENT, over the transport of jgroups-tcp.xml.
     docs/internals/benchmark.md gives the reasons for the settings of RAFT. -->
<config xmlns="urn:org:jgroups">
    <TCP bind_addr="${bench.host}"
         bind_port="${bench.port}"
         port_range="0"
         tcp_nodelay="true"
         diag.enabled="false"
         thread_pool.min_threads="0"
         thread_pool.max_threads="200"
         thread_pool.keep_alive_time="30000"/>
    <TCPPING async_discovery="true"
             initial_hosts="${bench.hosts}"
             return_entire_cache="false"
             port_range="0"/>
    <MERGE3 min_interval="10s" max_interval="30s"/>
    <FD_SOCK2 bind_addr="${bench.host}"/>
    <FD_ALL3 timeout="40s" interval="5s"/>
    <VERIFY_SUSPECT2 timeout="1.5s"/>
    <pbcast.NAKACK2 use_mcast_xmit="false"/>
    <UNICAST3/>
    <pbcast.STABLE desired_avg_gossip="50s" max_bytes="4M"/>
    <raft.NO_DUPES/>
    <pbcast.GMS print_local_addr="false" join_timeout="2s"/>
    <MFC max_credits="10M" min_threshold="0.4"/>
    <UFC max_credits="10M" min_threshold="0.4"/>
    <FRAG4 frag_size="60K"/>
    <raft.ELECTION/>
    <raft.RAFT members="${bench.members}"
               log_class="org.jgroups.protocols.raft.FileBasedLog"
               log_use_fsync="true"
               max_log_size="100G"
               max_log_cache_size="131072"
               processing_queue_max_size="131072"/>
    <raft.REDIRECT/>
</config>
