package dev.handoff.aws.ec2;

import dev.handoff.aws.client.CallLimits;
import dev.handoff.aws.local.DynamoDbLocalServer;
import java.net.URI;
import java.time.Duration;
import java.util.function.UnaryOperator;
import software.amazon.awssdk.core.SdkResponse;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.services.ec2.Ec2Client;

/** Fakes what moto does not model, such as propagated routes, by editing its responses. */
public final class EditedResponses {
  private EditedResponses() {}

  /** Returns a client that edits each response of one type. The caller must close it. */
  public static <R extends SdkResponse> Ec2Client createClient(
      URI moto, Class<R> type, UnaryOperator<R> edit) {
    ExecutionInterceptor editor =
        new ExecutionInterceptor() {
          @Override
          public SdkResponse modifyResponse(
              Context.ModifyResponse context, ExecutionAttributes attributes) {
            SdkResponse response = context.response();
            return type.isInstance(response) ? edit.apply(type.cast(response)) : response;
          }
        };
    return CallLimits.singleAttempt(Duration.ofMinutes(1))
        .configure(Ec2Client.builder(), DynamoDbLocalServer.REGION, moto, DynamoDbLocalServer.TEST)
        .overrideConfiguration(settings -> settings.addExecutionInterceptor(editor))
        .build();
  }
}
