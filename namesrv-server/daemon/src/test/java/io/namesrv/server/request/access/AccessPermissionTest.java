package io.namesrv.server.request.access;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AccessPermissionTest {
    @Test
    void unknown_request_code_needs_admin_permission() {
        assertThat(AccessPermission.requiredFor(999)).isEqualTo(AccessPermission.ADMIN);
    }
}
