package dev.handoff.beacon.transport.oci;

import java.net.URI;
import java.util.Map;

/**
 * An HTTP request to Oracle Cloud that has not been signed yet.
 *
 * @param headers headers that need no signature
 * @param body the JSON body, or an empty string to send none
 */
record OciRequest(String method, URI url, Map<String, String> headers, String body) {

  OciRequest {
    headers = Map.copyOf(headers);
  }

  static OciRequest get(URI url) {
    return new OciRequest("GET", url, Map.of(), "");
  }

  static OciRequest post(URI url, String body) {
    return new OciRequest("POST", url, Map.of(), body);
  }

  OciRequest withOnlyHeader(String header, String value) {
    return new OciRequest(method, url, Map.of(header, value), body);
  }
}
