package io.millrace.quota;

import io.millrace.common.PersistentMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * All quotas that are set. Immutable.
 *
 * @param limits by whom they are set for; never empty for one
 */
public record ClientQuotas(Map<QuotaEntity, Map<QuotaKind, Double>> limits) {
    public static final ClientQuotas NONE = new ClientQuotas(Map.of());

    public ClientQuotas {
        limits = PersistentMap.copyOf(limits);
    }

    /**
     * The limit that holds for a client, and with whom it shares it.
     *
     * @param share clients with an equal one use up the same quota
     * @param setFor whose quota it is, which may be that of everybody
     */
    public record Limit(Share share, double rate, QuotaEntity setFor) {}

    /**
     * Those who use up one quota together. Immutable.
     *
     * @param user empty where all users share it
     * @param client empty where all client ids share it
     */
    public record Share(QuotaKind kind, String user, String client) {}

    public boolean isEmpty() {
        return limits.isEmpty();
    }

    /** The quotas once these are the limits of an entity; there may be none. */
    public ClientQuotas with(QuotaEntity entity, Map<QuotaKind, Double> changed) {
        var all = PersistentMap.copyOf(limits);
        return new ClientQuotas(changed.isEmpty() ? all.without(entity) : all.with(entity, Map.copyOf(changed)));
    }

    /** The limit of a kind that holds for a client: the one that is set most closely for it. */
    public Optional<Limit> of(QuotaKind kind, String user, String client) {
        if (limits.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> theUser = Optional.of(user);
        Optional<String> theClient = Optional.of(client);
        Optional<String> everyOther = Optional.empty();
        Share both = new Share(kind, user, client);
        Share allClients = new Share(kind, user, "");
        Share allUsers = new Share(kind, "", client);
        return first(
                List.of(
                        QuotaEntity.of(theUser, theClient),
                        QuotaEntity.of(theUser, everyOther),
                        QuotaEntity.of(QuotaSubject.USER, theUser),
                        QuotaEntity.of(everyOther, theClient),
                        QuotaEntity.of(everyOther, everyOther),
                        QuotaEntity.of(QuotaSubject.USER, everyOther),
                        QuotaEntity.of(QuotaSubject.CLIENT_ID, theClient),
                        QuotaEntity.of(QuotaSubject.CLIENT_ID, everyOther)),
                List.of(both, both, allClients, both, both, allClients, allUsers, allUsers));
    }

    /** The limit of new connections from an address. */
    public Optional<Limit> ofAddress(String address) {
        Share own = new Share(QuotaKind.CONNECTIONS, "", address);
        return first(
                List.of(
                        QuotaEntity.of(QuotaSubject.IP, Optional.of(address)),
                        QuotaEntity.of(QuotaSubject.IP, Optional.empty())),
                List.of(own, own));
    }

    private Optional<Limit> first(List<QuotaEntity> candidates, List<Share> shares) {
        for (int index = 0; index < candidates.size(); index++) {
            Share share = shares.get(index);
            Double rate = limits.getOrDefault(candidates.get(index), Map.of()).get(share.kind());
            if (rate != null) {
                return Optional.of(new Limit(share, rate, candidates.get(index)));
            }
        }
        return Optional.empty();
    }
}
