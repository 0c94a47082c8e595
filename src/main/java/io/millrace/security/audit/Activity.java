package io.millrace.security.audit;

/** The activity of an event, with its OCSF 1.2 IDs. */
public enum Activity {
    USER_CREATED(EventClass.ACCOUNT_CHANGE, 1, "Create"),
    PASSWORD_CHANGED(EventClass.ACCOUNT_CHANGE, 3, "Password Change"),
    USER_DELETED(EventClass.ACCOUNT_CHANGE, 6, "Delete"),
    LOGGED_ON(EventClass.AUTHENTICATION, 1, "Logon"),
    LOGGED_OFF(EventClass.AUTHENTICATION, 2, "Logoff"),
    RIGHT_GRANTED(EventClass.USER_ACCESS, 1, "Assign Privileges"),
    RIGHT_REVOKED(EventClass.USER_ACCESS, 2, "Revoke Privileges"),
    NODE_STARTED(EventClass.APPLICATION_LIFECYCLE, 3, "Start"),
    NODE_STOPPED(EventClass.APPLICATION_LIFECYCLE, 4, "Stop"),
    CREATED(EventClass.API_ACTIVITY, 1, "Create"),
    READ(EventClass.API_ACTIVITY, 2, "Read"),
    UPDATED(EventClass.API_ACTIVITY, 3, "Update"),
    DELETED(EventClass.API_ACTIVITY, 4, "Delete"),
    OTHER(EventClass.API_ACTIVITY, 99, "Other");

    private final EventClass eventClass;
    private final int id;
    private final String title;

    /** An OCSF event class: a group of events with common fields. */
    enum EventClass {
        ACCOUNT_CHANGE(3001, "Account Change"),
        AUTHENTICATION(3002, "Authentication"),
        USER_ACCESS(3005, "User Access Management"),
        APPLICATION_LIFECYCLE(6002, "Application Lifecycle"),
        API_ACTIVITY(6003, "API Activity");

        private final int uid;
        private final String title;

        EventClass(int uid, String title) {
            this.uid = uid;
            this.title = title;
        }

        int uid() {
            return uid;
        }

        String title() {
            return title;
        }

        /** Returns the category ID, which is the first digit of the class ID. */
        int category() {
            return uid / 1000;
        }
    }

    Activity(EventClass eventClass, int id, String title) {
        this.eventClass = eventClass;
        this.id = id;
        this.title = title;
    }

    EventClass eventClass() {
        return eventClass;
    }

    int id() {
        return id;
    }

    String title() {
        return title;
    }
}
