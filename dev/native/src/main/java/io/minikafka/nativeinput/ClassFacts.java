package io.minikafka.nativeinput;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * What the rules need to know of a class file. Names of classes have dots.
 *
 * @param annotations the types of the annotations that exist at run time, on the class and on its members
 * @param annotationValues the classes that these annotations name
 * @param texts the string constants in its code
 * @param literals the class literals in its code
 * @param calls the names of the methods that its code calls
 */
record ClassFacts(
        String name,
        List<String> supertypes,
        List<String> fields,
        List<Method> methods,
        Set<String> annotations,
        Set<String> annotationValues,
        Set<String> texts,
        Set<String> literals,
        Set<String> calls) {

    /** A method or a constructor. */
    record Method(String name, List<String> parameters, boolean isPublic, Set<String> annotations) {
        boolean isConstructor() {
            return name.equals("<init>");
        }
    }

    static ClassFacts read(byte[] file) {
        ClassReader reader = new ClassReader(file);
        ClassFacts facts = new ClassFacts(
                dotted(reader.getClassName()),
                Stream.concat(Stream.ofNullable(reader.getSuperName()), Stream.of(reader.getInterfaces()))
                        .map(ClassFacts::dotted)
                        .toList(),
                new ArrayList<>(),
                new ArrayList<>(),
                new HashSet<>(),
                new HashSet<>(),
                new HashSet<>(),
                new HashSet<>(),
                new HashSet<>());
        reader.accept(new Collector(facts), ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        return facts;
    }

    /** The top-level class that this one is, or is in. */
    String outermost() {
        return name.replaceFirst("\\$.*", "");
    }

    private static String dotted(String internalName) {
        return internalName.replace('/', '.');
    }

    private static final class Collector extends ClassVisitor {
        private final ClassFacts facts;

        Collector(ClassFacts facts) {
            super(Opcodes.ASM9);
            this.facts = facts;
        }

        @Override
        public AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
            if (!visible) {
                return null;
            }
            facts.annotations.add(Type.getType(descriptor).getClassName());
            return new AnnotationVisitor(api) {
                @Override
                public void visit(String name, Object value) {
                    if (value instanceof Type type) {
                        facts.annotationValues.add(type.getClassName());
                    }
                }

                @Override
                public AnnotationVisitor visitArray(String name) {
                    return this;
                }
            };
        }

        @Override
        public FieldVisitor visitField(int access, String name, String descriptor, String signature, Object value) {
            facts.fields.add(name);
            return new FieldVisitor(api) {
                @Override
                public AnnotationVisitor visitAnnotation(String annotation, boolean visible) {
                    return Collector.this.visitAnnotation(annotation, visible);
                }
            };
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] thrown) {
            Method method = new Method(
                    name,
                    Arrays.stream(Type.getArgumentTypes(descriptor))
                            .map(Type::getClassName)
                            .toList(),
                    (access & Opcodes.ACC_PUBLIC) != 0,
                    new HashSet<>());
            if ((access & Opcodes.ACC_BRIDGE) == 0 && !name.equals("<clinit>")) {
                facts.methods.add(method);
            }
            return new MethodVisitor(api) {
                @Override
                public AnnotationVisitor visitAnnotation(String annotation, boolean visible) {
                    method.annotations.add(Type.getType(annotation).getClassName());
                    return Collector.this.visitAnnotation(annotation, visible);
                }

                @Override
                public AnnotationVisitor visitParameterAnnotation(int parameter, String annotation, boolean visible) {
                    return visitAnnotation(annotation, visible);
                }

                @Override
                public void visitLdcInsn(Object constant) {
                    if (constant instanceof String text) {
                        facts.texts.add(text);
                    } else if (constant instanceof Type type && type.getSort() == Type.OBJECT) {
                        facts.literals.add(type.getClassName());
                    }
                }

                @Override
                public void visitMethodInsn(int opcode, String owner, String called, String type, boolean onInterface) {
                    facts.calls.add(called);
                }
            };
        }
    }
}
