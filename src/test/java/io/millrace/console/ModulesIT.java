package io.millrace.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.BrowserSession;
import io.millrace.testkit.ConsoleExtension;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The modules below every page, asked in the browser that they are for. */
@ExtendWith(ConsoleExtension.class)
@Tag("browser")
class ModulesIT {
    private final BrowserSession browser;

    ModulesIT(BrowserSession browser) {
        this.browser = browser;
    }

    @BeforeEach
    void open() {
        if (browser.all("main#page").isEmpty()) {
            browser.open("/");
        }
    }

    /** What an expression over a module {@code m} is; {@code draw} makes HTML of markup. */
    private String ask(String module, String expression) {
        return String.valueOf(
                browser.script("const at = name => new URL(name, document.querySelector('script[type=module]').src);"
                        + "return Promise.all([import(at('vendor/preact.js')), import(at('lib/" + module
                        + "'))]).then(([preact, m]) => {"
                        + "const draw = markup => { const box = document.createElement('div'); preact.render(markup, box); return box.innerHTML; };"
                        + "try { return String(" + expression + "); } catch (error) { return error.name; } });"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    m.bytes(0)                      | 0 B
                    m.bytes(999)                    | 999 B
                    m.bytes(1536)                   | 1.5 KB
                    m.bytes(5 * 2 ** 40)            | 5 TB
                    m.bytes(null)                   | –
                    m.count(1234567)                | 1,234,567
                    m.compact(999)                  | 999
                    m.compact(1500)                 | 1.5 K
                    m.millis(0.254)                 | 0.25 ms
                    m.millis(1500)                  | 1.5 s
                    m.duration(90061000)            | 1 d 1 h
                    m.duration(86400000)            | 1 d
                    m.duration(59999)               | 59 s
                    m.duration(1391000)             | 23 min
                    m.duration(391000)              | 6 min 31 s
                    m.duration(-1)                  | forever
                    m.plural(1, 'partition')        | 1 partition
                    m.plural(2000, 'partition')     | 2,000 partitions
                    m.ago(1000, 13000)              | 12 s ago
                    """)
    void numbersAreWrittenForPeople(String expression, String text) {
        assertThat(ask("format.js", expression)).isEqualTo(text);
    }

    @Test
    void brokersTogetherAreNotShownBeforeAllHaveSpoken() {
        String broker =
                "({ interval_ms: 10, series: { time_ms: %s, records_in: [], bytes_in: %s, bytes_out: [], log_bytes: [],"
                        + " produce_p99_ms: [], fetch_p99_ms: [], flush_p99_ms: [] } })";
        String early = broker.formatted("[11, 21, 31]", "[1, 2, 3]");
        String late = broker.formatted("[9, 19, 29]", "[10, 20, 30]");

        assertThat(ask("history.js", "m.merge([" + early + ", " + late + "]).bytes_in"))
                .isEqualTo("10,21,32");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
                    draw(m.html`<b>a ${1} b</b>`)                                  | <b>a 1 b</b>
                    draw(m.html`<i ...${{ id: 'a' }} hidden />`)                   | <i id="a" hidden=""></i>
                    draw(m.html`<u>1</u><u>2</u>`)                                 | <u>1</u><u>2</u>
                    draw(m.html`<${p => m.html`<b>${p.n}${p.children}</b>`} n=5>x<//>`) | <b>5x</b>
                    draw(m.html`<b>${false}${null}${[1, 2]}</b>`)                  | <b>12</b>
                    draw(m.html`<b>${'<i>'}</b>`)                                  | <b>&lt;i&gt;</b>
                    draw(m.html`<b>${'a' + String.fromCharCode(0x202e) + 'b'}</b>`) | <b>a\\u202eb</b>
                    m.html`<b><i></b>`                                             | SyntaxError
                    m.html`<b`                                                     | SyntaxError
                    """)
    void templatesMakeMarkup(String expression, String html) {
        assertThat(ask("html.js", expression)).isEqualTo(html);
    }

    @Test
    void templatesMayBeLaidOutOverLines() {
        String template = "m.html`<b\n  class=\"x ${'y'}\"\n  id=${'z'}\n>\n  one\n  two\n</b>`";

        assertThat(ask("html.js", "draw(" + template + ")")).isEqualTo("<b class=\"x y\" id=\"z\">one two</b>");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    m.sizeOf('1MB')                                   | 1048576
                    m.sizeOf('1.5 GB/s')                              | 1610612736
                    m.sizeOf('2048')                                  | 2048
                    m.sizeOf('1 potato')                              | NaN
                    m.timeOf('1h30m')                                 | 5400000
                    m.inWords('retention.ms', '604800000')            | 7 days
                    m.inWords('retention.ms', '7d')                   | 7 days
                    m.inWords('retention.ms', '300000')               | 5 minutes
                    m.inWords('retention.ms', '-1')                   | no limit
                    m.inWords('log.retention.hours', '36')            | 1 day 12 hours
                    m.inWords('segment.bytes', '1073741824')          | 1 GB
                    m.inWords('leader.replication.throttled.rate', '52428800') | 50 MB/s
                    m.inWords('num.partitions', '3')                  | ''
                    m.typedSize(5242880)                              | 5 MB
                    m.typedSize(1000000)                              | 1000000
                    """)
    void amountsAreReadAndSaidAsPeopleDo(String expression, String result) {
        assertThat(ask("amounts.js", expression)).isEqualTo(result);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    m.isExpression('value.total > 100')               | true
                    m.isExpression('key == "a"')                      | true
                    m.isExpression('valu.n == 1')                     | true
                    m.isExpression('has(value.x)')                    | true
                    m.isExpression('order-17')                        | false
                    m.isExpression('the key of the house')            | false
                    m.isExpression('value')                           | false
                    """)
    void aLineOfASearchIsTextOrAnExpression(String expression, String result) {
        assertThat(ask("conditions.js", expression)).isEqualTo(result);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    [...m.valuesOf('a.ms=1, b=x, y, c unset, d set')].join('/') | a.ms,1/b,x, y/c,/d,
                    m.eventOf({ class_uid: 6003, activity_name: 'Update', api: { operation: 'PATCH /admin/quotas' }, resources: [{ type: 'quota', name: 'user=ann, client-id=(default)' }], unmapped: {} }).on | ann with default client ID
                    m.eventOf({ class_uid: 3002, activity_name: 'Logon', status: 'Failure', user: { name: 'eve' } }).did | tried to authenticate
                    """)
    void eventsOfTheAuditTrailAreToldInWords(String expression, String result) {
        assertThat(ask("audit.js", expression)).isEqualTo(result);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    m.stallCause({ state: 'Stable', members: [{ client: 'a', host: '/10.0.0.1', heartbeat_age_ms: 40000 }] }) | No recent heartbeat from a on 10.0.0.1.
                    m.stallCause({ state: 'Empty', members: [] }) | ``
                    m.stallCause({ state: 'Empty', members: [], last_failure_reason: 'member a-48ef5bfa-ea14-4dd7-98d7-3193a6fe1d47 sent no heartbeat for 45000 ms' }) | Its consumers were lost: member a sent no heartbeat for 45 s.
                    m.isSilent({ state: 'PreparingRebalance' }, { heartbeat_age_ms: 40000 }) | false
                    """)
    void namesTheLikelyCauseOfAStall(String expression, String result) {
        assertThat(ask("stall.js", expression)).isEqualTo(result);
    }

    @Test
    void whatAGroupLosesStandsBeforeHowFarItIsBehind() {
        String alerts = "[['lag', 1], ['rebalances', 2], ['unassigned_partitions', 3], ['data-loss', 4]]"
                + ".map(([name, since]) => ({ name, since, severity: 'warning' }))";

        assertThat(ask("alerts.js", alerts + ".sort(m.byUrgency).map(({ name }) => name)"))
                .isEqualTo("data-loss,unassigned_partitions,rebalances,lag");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    ''          | a.example.org | http://b.example.org:8080
                    '0.0.0.0'   | a.example.org | http://b.example.org:8080
                    '10.0.0.2'  | a.example.org | http://10.0.0.2:8080
                    '127.0.0.1' | a.example.org | ``
                    '127.0.0.1' | localhost     | http://localhost:8080
                    """)
    void otherNodesAreNamedWhereThisBrowserReachesThem(String host, String here, String url) {
        String places = "[{ broker: 2, scheme: 'http', host: " + host + ", port: 8080 }]";
        String brokers = "[{ id: 2, endpoints: [{ host: 'b.example.org', port: 9092 }] }]";

        assertThat(ask(
                        "other-nodes.js",
                        "m.reachable(" + places + ", " + brokers + ", '" + here + "').map(({ url }) => url)"))
                .isEqualTo(url);
    }

    @Test
    void thePastOfABrokerOutlivesItsRestart() {
        String answer = "({ interval_ms: 10, series: { time_ms: %s, bytes_in: %s } })";
        String before = answer.formatted("[10, 20]", "[1, 2]");
        String after = answer.formatted("[40, 50]", "[4, 5]");

        assertThat(ask(
                        "history.js",
                        "(m.remember(9, 'hour', " + before + "), m.remember(9, 'hour', " + after
                                + ")).series.bytes_in"))
                .isEqualTo("1,2,4,5");
    }

    @Test
    void jsonThatResemblesAnElementIsNotRendered() {
        String json = "{ type: 'i', props: { children: 'injected' }, constructor: null, __v: 1 }";

        assertThat(ask("html.js", "draw(m.html`<b>${" + json + "}</b>`)")).isEqualTo("<b></b>");
    }
}
