package io.namesrv.server.request.usage;

/** Compares addresses so that {@code 10.0.0.9} precedes {@code 10.0.0.10}. Allocates nothing, because lists are long. */
public final class AddressOrder {
    private AddressOrder() {}

    public static int compare(String first, String second) {
        int common = 0;
        while (common < Math.min(first.length(), second.length()) && first.charAt(common) == second.charAt(common)) {
            common++;
        }
        int byLength = Integer.compare(endOfNumber(first, common), endOfNumber(second, common));
        return byLength != 0 ? byLength : first.compareTo(second);
    }

    private static int endOfNumber(String address, int start) {
        int end = start;
        while (end < address.length() && Character.digit(address.charAt(end), 16) >= 0) {
            end++;
        }
        return end;
    }
}
