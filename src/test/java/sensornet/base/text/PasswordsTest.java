package sensornet.base.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PasswordsTest {
    @ParameterizedTest
    @ValueSource(strings = {"mosquitto_sub -u lab -P horse -t x", "mosquitto_sub -Phorse", "mosquitto_sub -P 'horse staple' -v",
        "mosquitto_sub --pw \"horse \\\" staple\"", "mosquitto_sub -P horse\\ staple", "mosquitto_sub -L mqtt://lab:horse@staple@broker/x",
        "sh -c \"mosquitto_sub -P 'horse staple'\"", "curl -u lab:horse x", "curl -sulab:horse x", "curl -su 'lab:horse staple' x",
        "curl --user=lab:horse x", "curl -H 'Authorization: Basic horse' x", "curl -H \"X-Api-Key: horse\" x",
        "curl 'http://x/?appid=horse&key=staple'", "curl -d '{\"password\": \"horse staple\"}' x", "wget --http-password=horse x",
        "MQTT_PASSWORD='horse staple' read.py", "read.py --api-key horse", "sshpass -p horse ssh x", "mysql -ulab -phorse",
        "snmpget -v2c -c horse x", "snmpget -v3 -A horse -X staple x", "rtl_433 -F mqtt://x,user=lab,pass=horse",
        "curl 'http://x/query?u=a&p=horse'", "curl http://horse@x/", "curl -H 'X-Auth: horse' x", "curl -sH 'Token: horse' x",
        "curl -H 'Accept: text/csv' -H X-Password:horse x", "wget --header='x-ha-access: horse' x", "curl -u 'bob smith:horse' x",
        "curl -b sid=horse x", "curl --cookie 'a=horse; b=staple' x", "curl -E c.pem:horse x", "mosquitto_sub -P odd-x,horse",
        "http -a bob:horse x", "smbclient -U bob%horse x", "influx query -t horse", "mongosh -u a -p horse", "read.py --passwort horse",
        "PASSWORT=horse read.py", "grep -q a b && mosquitto_sub -P horse", "date -u +%H:%M; curl -u +49:horse x"})
    void passwordInACommandIsFullyMaskedAndRemovedFromErrorText(String command) {
        String shown = Passwords.hide(command);
        assertTrue(shown.contains("****"), shown);
        assertFalse(shown.matches(".*(?:horse|staple).*"), shown);
        assertEquals("bad login '****'", Passwords.remove(Passwords.in(command), "bad login 'horse'"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"mosquitto_sub -h broker -p 1883 -u lab -t 'lab/#' -F %j", "mbpoll -P none -a 1 /dev/ttyUSB0",
        "curl -s http://lab:8080/a@b | jq -c '{t: .temp}'", "read.py --password-file /etc/secret -u http://lab/", "date -u +%H:%M",
        "read.py | grep -P '\\d+'", "grep -o -P '\\d+' f", "curl -H 'Accept: text/csv' -H 'Content-Type: text/plain' x", "mbpoll -P odd",
        "curl -s http://lab/a@b -E c.pem | cut -b 1-4", "df -H /mnt", "read.py ssh://pi@lab/"})
    void commandWithoutAPasswordIsShownUnchanged(String command) {
        assertEquals(command, Passwords.hide(command));
    }

    @Test
    void maskingAPasswordLeavesTheRestOfTheCommandUnchanged() {
        assertEquals("mosquitto_sub -u lab -P **** -t x | tee y", Passwords.hide("mosquitto_sub -u lab -P 'a b' -t x | tee y"));
    }

    @Test
    void passwordStaysMaskedWhenRandomQuotesAndOptionsFollowIt() {
        List<String> parts = List.of(" ", "'", "\"", "\\", "|", "-P", "-u", ":", "@", "://", "key=", "x", "\n");
        Random random = new Random(65);
        for (int i = 0; i < 2_000; i++) {
            PasswordsFuzz.fuzzerTestOneInput(random.ints(12, 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining())
                    .getBytes(UTF_8));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '#', value = {"read.py horse|read.py", "A=1 B='a horse' /opt/bin/read x|/opt/bin/read",
        "(cd horse; read)|cd", "'curl horse'|curl", "C:\\lab\\read.exe horse|C:\\lab\\read.exe", "read<horse|read", "A='b horse|****",
        "A=$(echo horse) read|****", "A=`echo horse` read|****", "A=b\\ horse read|****", "A=\"$(echo \" horse\")\" read|****",
        "A=horse; read|****", "horse:staple@lab|****"})
    void commandIsReducedToItsProgramNameOrFullyMasked(String command, String shown) {
        assertEquals(shown, Passwords.program(command));
    }
}
