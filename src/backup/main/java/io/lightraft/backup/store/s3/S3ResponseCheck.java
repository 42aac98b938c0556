package io.lightraft.backup.store.s3;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.SdkResponse;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadResponse;
import software.amazon.awssdk.services.s3.model.CreateMultipartUploadResponse;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;
import software.amazon.awssdk.services.s3.model.UploadPartResponse;

/**
 * Fails an attempt whose response lacks what it must have, so that the SDK retries it. The SDK would take an empty body,
 * or a web page, for an empty listing or a completed upload.
 */
final class S3ResponseCheck implements ExecutionInterceptor {

    /** Reads an XML body here, because the SDK's parser reports a truncated one in a way that is not retried. */
    @Override
    public Optional<InputStream> modifyHttpResponseContent(
            Context.ModifyHttpResponse context, ExecutionAttributes unused) {
        if (context.request() instanceof GetObjectRequest
                && context.httpResponse().isSuccessful()) {
            return context.responseBody();
        }
        return context.responseBody().map(S3ResponseCheck::readWhole);
    }

    private static InputStream readWhole(InputStream body) {
        try (body) {
            return new ByteArrayInputStream(body.readAllBytes());
        } catch (IOException e) {
            throw SdkClientException.create(e.getMessage(), e);
        }
    }

    @Override
    public void afterUnmarshalling(Context.AfterUnmarshalling context, ExecutionAttributes unused) {
        SdkResponse response = context.response();
        if (response instanceof ListObjectsV2Response page) {
            require(page.isTruncated() != null || page.name() != null, "listing");
        } else if (response instanceof GetObjectResponse object) {
            boolean chunked = context.httpResponse()
                    .firstMatchingHeader("Transfer-Encoding")
                    .isPresent();
            require(object.contentLength() != null || chunked, "length"); // or a truncation would go unnoticed
        } else if (response instanceof PutObjectResponse object) {
            require(hasAny(object.eTag()), "ETag");
        } else if (response instanceof CreateMultipartUploadResponse upload) {
            require(hasAny(upload.uploadId()), "UploadId");
        } else if (response instanceof UploadPartResponse part) {
            require(hasAny(part.eTag()), "ETag");
        } else if (response instanceof CompleteMultipartUploadResponse result) {
            require(hasAny(result.eTag(), result.key(), result.location()), "result");
        }
    }

    private static boolean hasAny(@Nullable String... values) {
        return S3Address.firstNonBlank(values) != null;
    }

    private static void require(boolean present, String name) {
        if (!present) {
            throw SdkClientException.create("it has no " + name);
        }
    }
}
