package dev.handoff.controller;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/** Loads a private copy of the controller and of placement, in which each method logs its entry. */
final class CallTrace extends ClassLoader {

  /** The methods that the copy has entered, as {@code File.method}. Lambdas are not logged. */
  public static final class Log {
    static final List<String> ENTERED = new ArrayList<>();

    private Log() {}

    public static void enter(String method) {
      ENTERED.add(method);
    }
  }

  private CallTrace() {
    super(CallTrace.class.getClassLoader());
  }

  /** Runs the scenario in a new copy, and returns its result. */
  @SuppressWarnings("unchecked")
  static <T> T run(Class<? extends Supplier<T>> scenario) throws ReflectiveOperationException {
    Class<?> copy = new CallTrace().loadClass(scenario.getName());
    return ((Supplier<T>) copy.getConstructor().newInstance()).get();
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!name.startsWith("dev.handoff.controller.") && !name.startsWith("dev.handoff.placement.")) {
      return super.loadClass(name, resolve);
    }
    Class<?> loaded = findLoadedClass(name);
    if (loaded != null) {
      return loaded;
    }
    try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
      byte[] code = Objects.requireNonNull(in, name).readAllBytes();
      if (!name.equals(Log.class.getName())) {
        code = instrument(name.replaceAll(".*\\.|\\$.*", ""), code);
      }
      return defineClass(name, code, 0, code.length);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  private static byte[] instrument(String file, byte[] original) {
    ClassDesc log = ClassDesc.of(Log.class.getName());
    MethodTypeDesc enter = MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_String);
    return ClassFile.of()
        .transformClass(
            ClassFile.of().parse(original),
            (type, member) -> {
              if (!(member instanceof MethodModel method)
                  || method.flags().has(AccessFlag.SYNTHETIC)
                  || method.methodName().equalsString("<clinit>")) {
                type.with(member);
                return;
              }
              String name = file + "." + method.methodName().stringValue().replace("<init>", "new");
              type.transformMethod(
                  method,
                  (copy, part) -> {
                    if (part instanceof CodeModel body) {
                      copy.withCode(
                          code -> body.forEach(code.ldc(name).invokestatic(log, "enter", enter)));
                    } else {
                      copy.with(part);
                    }
                  });
            });
  }
}
