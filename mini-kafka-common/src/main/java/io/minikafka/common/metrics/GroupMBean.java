package io.minikafka.common.metrics;

import io.minikafka.common.Metric;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.AttributeNotFoundException;
import javax.management.DynamicMBean;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.ReflectionException;

/** Shows each metric of a group as a read-only attribute. */
final class GroupMBean implements DynamicMBean {
    private final MetricGroup group;

    GroupMBean(MetricGroup group) {
        this.group = group;
    }

    @Override
    public Object getAttribute(String name) throws AttributeNotFoundException {
        Metric metric = group.metrics.get(name);
        if (metric == null) {
            throw new AttributeNotFoundException(group.name + " has no metric " + name);
        }
        return metric.metricValue();
    }

    @Override
    public AttributeList getAttributes(String[] names) {
        AttributeList values = new AttributeList();
        for (String name : names) {
            Metric metric = group.metrics.get(name);
            if (metric != null) {
                values.add(new Attribute(name, metric.metricValue()));
            }
        }
        return values;
    }

    @Override
    public MBeanInfo getMBeanInfo() {
        MBeanAttributeInfo[] attributes = group.metrics.values().stream()
                .map(Metric::metricName)
                .map(name -> new MBeanAttributeInfo(name.name(), "double", name.description(), true, false, false))
                .toArray(MBeanAttributeInfo[]::new);
        return new MBeanInfo(GroupMBean.class.getName(), group.name, attributes, null, null, null);
    }

    @Override
    public void setAttribute(Attribute attribute) throws AttributeNotFoundException {
        throw new AttributeNotFoundException(attribute.getName() + " cannot be set, because metrics are read-only");
    }

    @Override
    public AttributeList setAttributes(AttributeList attributes) {
        return new AttributeList();
    }

    @Override
    public Object invoke(String operation, Object[] arguments, String[] signature) throws ReflectionException {
        throw new ReflectionException(new NoSuchMethodException(operation));
    }
}
