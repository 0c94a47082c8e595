package io.millrace.feature.search.output;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Rounds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CsvLineTest {
    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            delimiter = '|',
            value = {
                "plain|plain",
                "-12.5|-12.5",
                "a,b|`\"a,b\"`",
                "say \"x\"|`\"say \"\"x\"\"\"`",
                "12.5;-3.2|`\"12.5;-3.2\"`",
                "v;=1+1|`\"v;=1+1\"`",
                "=1+1|'=1+1",
                "@SUM(A1)|'@SUM(A1)",
                "-x,y|`\"'-x,y\"`"
            })
    void keepsTextsText(String text, String cell) {
        assertThat(CsvLine.cell(text)).isEqualTo(cell);
    }

    @Test
    void aParserGetsTheTextBackAndNoFormula() {
        Random random = new Random(7);
        int rounds = Rounds.of("csv.rounds", 20_000, 200_000);
        for (int round = 0; round < rounds; round++) {
            StringBuilder text = new StringBuilder();
            for (int length = random.nextInt(8); length > 0; length--) {
                text.append("=+-@;;\t,\"\"\n\r a1'|＝".charAt(random.nextInt(18)));
            }
            for (char separator : new char[] {',', ';', '\t', '|'}) {
                List<String> cells = cells(CsvLine.cell(text.toString()) + separator + "next", separator);

                assertThat(cells).hasSize(2);
                assertThat(cells.get(0))
                        .isIn(text.toString(), "'" + text)
                        .doesNotMatch("(?s) *[=＝].*|(?![+-][0-9]+$)[+@\\t\\r-].*");
            }
        }
    }

    /** What a lenient reader makes of it: quotation marks count at the beginning of a cell alone, and text behind them is taken along. */
    private static List<String> cells(String file, char separator) {
        List<String> cells = new ArrayList<>();
        StringBuilder cell = new StringBuilder();
        boolean begins = true;
        boolean quoted = false;
        for (int place = 0; place < file.length(); place++) {
            char letter = file.charAt(place);
            if (quoted && letter == '"') {
                quoted = place + 1 < file.length() && file.charAt(place + 1) == '"';
                if (quoted) {
                    cell.append(file.charAt(++place));
                }
            } else if (begins && letter == '"') {
                quoted = true;
                begins = false;
            } else if (!quoted && (letter == separator || letter == '\n' || letter == '\r')) {
                cells.add(cell.toString());
                cell.setLength(0);
                begins = true;
            } else {
                cell.append(letter);
                begins = false;
            }
        }
        cells.add(cell.toString());
        return cells;
    }
}
