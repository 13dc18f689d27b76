package io.minikafka.doubles;

import static java.util.stream.Collectors.joining;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.Arrays;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Describes all that a program can use of a class, in one line for each supertype and member. */
final class Signatures {
    private Signatures() {}

    /** Includes inherited members, so that a member may move to a supertype. Those of other libraries are left out. */
    static SortedSet<String> of(Class<?> type) {
        SortedSet<String> lines = new TreeSet<>();
        lines.add(restriction(type) + kind(type) + variables(type.getTypeParameters()));
        supertypes(type)
                .filter(above -> above != type && above != Object.class && isVisible(above.getModifiers()))
                .forEach(above -> lines.add("is a " + above.getName()));
        Stream.concat(Stream.ofNullable(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()))
                .filter(above -> !(above instanceof Class))
                .forEach(above -> lines.add("is a " + above.getTypeName()));
        members(type)
                .filter(member -> isVisible(member.getModifiers()) && !member.isSynthetic())
                .filter(member -> member.getDeclaringClass().getName().startsWith("io.minikafka."))
                .filter(member -> !overridesObject(member))
                .forEach(member -> lines.add(modifiers(type, member) + describe(member)));
        return lines;
    }

    static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private static Stream<Class<?>> supertypes(Class<?> type) {
        return Stream.concat(
                Stream.of(type),
                Stream.concat(Stream.<Class<?>>ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                        .flatMap(Signatures::supertypes));
    }

    private static Stream<Member> members(Class<?> type) {
        // The public methods have a bridge in place of each method that the class inherits from a class that is not
        // public.
        Stream<Member> inheritable = supertypes(type)
                .<Member>flatMap(above ->
                        Stream.concat(Stream.of(above.getDeclaredMethods()), Stream.of(above.getDeclaredFields())))
                .filter(member -> Modifier.isProtected(member.getModifiers())
                        || !isVisible(member.getDeclaringClass().getModifiers()));
        return Stream.<Member[]>of(
                        type.getDeclaredConstructors(),
                        type.getMethods(),
                        type.getFields(),
                        inheritable.toArray(Member[]::new))
                .flatMap(Arrays::stream);
    }

    private static boolean overridesObject(Member member) {
        return member instanceof Method method
                && Stream.of(Object.class.getMethods())
                        .anyMatch(inherited -> inherited.getName().equals(method.getName())
                                && Arrays.equals(inherited.getParameterTypes(), method.getParameterTypes()));
    }

    private static String kind(Class<?> type) {
        if (type.isInterface()) {
            return type.isAnnotation() ? "annotation" : "interface";
        }
        return type.isEnum() ? "enum" : "class";
    }

    private static String restriction(Class<?> type) {
        if (type.isEnum() || type.isAnnotation()) {
            return "";
        }
        if (Modifier.isFinal(type.getModifiers()) || type.isSealed()) {
            return "final ";
        }
        return Modifier.isAbstract(type.getModifiers()) && !type.isInterface() ? "abstract " : "";
    }

    /** What keeps a program from overriding or assigning the member, or makes it do so, comes first. */
    private static String modifiers(Class<?> type, Member member) {
        int modifiers = member.getModifiers();
        boolean extensible = !type.isEnum() && !restriction(type).equals("final ");
        boolean hasDefault = member instanceof Method method && method.getDefaultValue() != null;
        return (Modifier.isAbstract(modifiers) && extensible && !hasDefault ? "abstract " : "")
                + (Modifier.isFinal(modifiers) && (extensible || member instanceof Field) ? "final " : "")
                + (Modifier.isProtected(modifiers) ? "protected " : "")
                + (Modifier.isStatic(modifiers) ? "static " : "");
    }

    private static String describe(Member member) {
        if (member instanceof Field field) {
            return field.getGenericType().getTypeName() + " " + field.getName();
        }
        Executable code = (Executable) member;
        String name = code instanceof Constructor
                ? "new"
                : ((Method) code).getGenericReturnType().getTypeName() + " " + code.getName();
        String parameters = names(Stream.of(code.getGenericParameterTypes()), ", ");
        String checked = Stream.of(code.getExceptionTypes())
                .filter(thrown -> !RuntimeException.class.isAssignableFrom(thrown))
                .map(Class::getName)
                .sorted()
                .collect(joining(", "));
        return (variables(code.getTypeParameters()) + " " + name).strip()
                + "(" + (code.isVarArgs() ? parameters.replaceFirst("\\[]$", "...") : parameters) + ")"
                + (checked.isEmpty() ? "" : " throws " + checked);
    }

    private static String variables(TypeVariable<?>[] variables) {
        return variables.length == 0
                ? ""
                : Stream.of(variables).map(Signatures::withBounds).collect(joining(", ", "<", ">"));
    }

    private static String withBounds(TypeVariable<?> variable) {
        String bounds = names(Stream.of(variable.getBounds()).filter(bound -> !bound.equals(Object.class)), " & ");
        return variable.getName() + (bounds.isEmpty() ? "" : " extends " + bounds);
    }

    private static String names(Stream<Type> types, String separator) {
        return types.map(Type::getTypeName).collect(joining(separator));
    }
}
