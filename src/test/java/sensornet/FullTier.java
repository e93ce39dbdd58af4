package sensornet;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Moves a class to the full tier because its short tests add up. {@code scripts/mutate.sh} still runs such a class, whereas it leaves out
 * a class that has the tag itself.
 */
@Tag("long")
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface FullTier {
}
