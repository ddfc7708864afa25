package io.namesrv.server.sandbox;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFile.ClassHierarchyResolverOption;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Converts class files for Java 5, such as those of picocli, to the format of Java 8. The code stays the same, and gets the
 * stack maps without which the JVM cannot store a class in a class archive.
 */
final class ClassFileUpgrader {
    private static final ClassTransform UPGRADE = ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL)
            .andThen((builder, element) -> builder.with(
                    element instanceof ClassFileVersion ? ClassFileVersion.of(ClassFile.JAVA_8_VERSION, 0) : element));

    private ClassFileUpgrader() {}

    /** Writes the converted classes of a jar, which must be on the class path, to a new zip file. */
    static void upgrade(Path jar, Path target) throws IOException {
        ClassFile format = ClassFile.of(ClassHierarchyResolverOption.of(
                ClassHierarchyResolver.ofResourceParsing(ClassFileUpgrader.class.getClassLoader())));
        try (ZipFile source = new ZipFile(jar.toFile());
                ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(target))) {
            for (ZipEntry entry : Collections.list(source.entries())) {
                if (entry.getName().endsWith(".class") && !entry.getName().startsWith("META-INF/")) {
                    out.putNextEntry(new ZipEntry(entry.getName()));
                    out.write(format.transformClass(
                            format.parse(source.getInputStream(entry).readAllBytes()), UPGRADE));
                }
            }
        }
    }
}
