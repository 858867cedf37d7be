package io.github.copartition;

/** An error of copartition. Its code and its message are the same in every language. */
public final class CopartitionException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    /** The error's id. */
    private final String code;

    CopartitionException(String code, String message) {
        super(message);
        this.code = code;
    }

    /**
     * Returns the id of what went wrong, which never changes.
     *
     * @return an id such as {@code partition_count} or {@code unknown_partitioner}
     */
    public String code() {
        return code;
    }
}
