package io.namesrv.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.admin.http.AdminAuthorizer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AdminServiceTest {
    @ParameterizedTest
    @CsvSource({
        "127.0.0.1,true",
        "127.1.2.3,true",
        "::1,true",
        "[0:0:0:0:0:0:0:1],true",
        "LocalHost,true",
        "localhost,true",
        "0.0.0.0,false",
        "127.example.com,false"
    })
    void only_loopback_addresses_need_no_token(String address, boolean loopback) {
        assertThat(AdminAuthorizer.isLoopback(address)).isEqualTo(loopback);
    }
}
