package sensornet.http;

/**
 * The holder of a valid change token.
 *
 * @param linkName the name of the token's link, or null for the owner's token
 */
record Caller(String linkName) {
    static final Caller OWNER = new Caller(null);

    boolean isOwner() {
        return linkName == null;
    }

    /** Only the owner manages people and links. A named link therefore learns no topic and no other token, and cannot lock her out. */
    boolean mayPost(String path) {
        boolean managesAccess = path.startsWith("/people/") || path.startsWith("/links/");
        return isOwner() || !managesAccess || path.equals("/links/whoami");
    }
}
