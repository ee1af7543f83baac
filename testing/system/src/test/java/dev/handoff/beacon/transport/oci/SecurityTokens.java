package dev.handoff.beacon.transport.oci;

import com.google.gson.JsonObject;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.time.Instant;
import java.util.Base64;
import java.util.UUID;

/** Unsigned tokens with the claims that Oracle's SDK reads: the end, and the session's key. */
public final class SecurityTokens {

  private SecurityTokens() {}

  /**
   * Returns a new token.
   *
   * @param request the body of {@code POST /v1/x509}
   */
  public static String issue(JsonObject request, Instant end) {
    RSAPublicKey key = sessionKey(request);
    JsonObject jwk = new JsonObject();
    jwk.addProperty("kid", "session");
    jwk.addProperty("kty", "RSA");
    jwk.addProperty("n", base64(key.getModulus().toByteArray()));
    jwk.addProperty("e", base64(key.getPublicExponent().toByteArray()));
    JsonObject claims = new JsonObject();
    claims.addProperty("jti", UUID.randomUUID().toString());
    claims.addProperty("exp", end.getEpochSecond());
    claims.addProperty("jwk", jwk.toString());
    return "e30." + base64(claims.toString().getBytes(StandardCharsets.UTF_8)) + ".c2ln";
  }

  static RSAPublicKey sessionKey(JsonObject request) {
    byte[] encoded = Base64.getDecoder().decode(request.get("publicKey").getAsString());
    try {
      return (RSAPublicKey)
          KeyFactory.getInstance("RSA").generatePublic(new X509EncodedKeySpec(encoded));
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private static String base64(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
