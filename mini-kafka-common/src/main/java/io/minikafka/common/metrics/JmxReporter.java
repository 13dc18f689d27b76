package io.minikafka.common.metrics;

import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Registers the MBeans of one client under Kafka's names. A failure never stops the client. Not thread-safe. */
final class JmxReporter {
    private static final Logger LOG = LoggerFactory.getLogger(JmxReporter.class);
    /** The values that Kafka does not quote. A quoted value would be another name. */
    private static final Pattern PLAIN = Pattern.compile("[\\w%. \t-]*");

    private final String domain;
    private final Map<MetricGroup, ObjectName> registered = new HashMap<>();
    private boolean warned;

    JmxReporter(String domain) {
        this.domain = domain;
    }

    void register(MetricGroup group) {
        StringBuilder text = new StringBuilder(domain).append(":type=").append(group.name);
        group.tags.forEach((tag, value) -> text.append(',')
                .append(tag)
                .append('=')
                .append(PLAIN.matcher(value).matches() ? value : ObjectName.quote(value)));
        try {
            ObjectName name = new ObjectName(text.toString());
            ManagementFactory.getPlatformMBeanServer().registerMBean(new GroupMBean(group), name);
            registered.put(group, name);
        } catch (JMException | SecurityException e) {
            if (!warned) {
                warned = true;
                LOG.warn(
                        "JMX lacks metrics of this client; check that each client has its own client.id: {}",
                        e.toString());
            }
        }
    }

    void unregister(MetricGroup group) {
        ObjectName name = registered.remove(group);
        if (name != null) {
            try {
                ManagementFactory.getPlatformMBeanServer().unregisterMBean(name);
            } catch (JMException | SecurityException e) {
                LOG.debug("the MBean {} could not be removed", name, e);
            }
        }
    }
}
