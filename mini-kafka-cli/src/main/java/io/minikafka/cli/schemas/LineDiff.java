package io.minikafka.cli.schemas;

import java.util.ArrayList;
import java.util.List;

/** The difference of two texts, by their longest common subsequence of lines. */
final class LineDiff {
    private static final int CONTEXT_LINES = 3;
    private static final int MAX_PAIRS = 4_000_000;

    private LineDiff() {}

    /**
     * Returns the changed lines and their neighbours, each behind "-", "+" or a blank. "..." stands for lines that are left out. If the
     * changed parts have too many pairs of lines to compare, one replaces the other as a whole.
     */
    static List<String> of(List<String> before, List<String> after) {
        int most = Math.min(before.size(), after.size());
        int head = 0;
        while (head < most && before.get(head).equals(after.get(head))) {
            head++;
        }
        int tail = 0;
        while (head + tail < most && before.get(before.size() - 1 - tail).equals(after.get(after.size() - 1 - tail))) {
            tail++;
        }
        List<String> all = new ArrayList<>();
        before.subList(0, head).forEach(line -> all.add(" " + line));
        compare(before.subList(head, before.size() - tail), after.subList(head, after.size() - tail), all);
        before.subList(before.size() - tail, before.size()).forEach(line -> all.add(" " + line));
        return nearChanges(all);
    }

    private static void compare(List<String> a, List<String> b, List<String> all) {
        int i = 0;
        int j = 0;
        if ((long) a.size() * b.size() <= MAX_PAIRS) {
            int[][] common = new int[a.size() + 1][b.size() + 1]; // lines that a from x on and b from y on share
            for (int x = a.size() - 1; x >= 0; x--) {
                for (int y = b.size() - 1; y >= 0; y--) {
                    common[x][y] = a.get(x).equals(b.get(y))
                            ? common[x + 1][y + 1] + 1
                            : Math.max(common[x + 1][y], common[x][y + 1]);
                }
            }
            while (i < a.size() && j < b.size()) {
                if (a.get(i).equals(b.get(j))) {
                    all.add(" " + a.get(i++));
                    j++;
                } else {
                    all.add(common[i + 1][j] >= common[i][j + 1] ? "-" + a.get(i++) : "+" + b.get(j++));
                }
            }
        }
        a.subList(i, a.size()).forEach(line -> all.add("-" + line));
        b.subList(j, b.size()).forEach(line -> all.add("+" + line));
    }

    private static List<String> nearChanges(List<String> all) {
        List<String> shown = new ArrayList<>();
        int next = 0;
        for (int i = 0; i < all.size(); i++) {
            if (!all.get(i).startsWith(" ")) {
                if (i - CONTEXT_LINES > next) {
                    shown.add("...");
                }
                int end = Math.min(all.size(), i + CONTEXT_LINES + 1);
                shown.addAll(all.subList(Math.max(next, i - CONTEXT_LINES), end));
                next = end;
            }
        }
        return shown;
    }
}
