package io.minikafka.sample.once;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * The balances of accounts, in SQLite. A payment is a record with an account as its key and cents as its value. To add one twice
 * would be wrong, so each transaction also stores where the record was. After a crash the database has both, or neither.
 */
final class Ledger implements AutoCloseable {
    private final Connection database;

    Ledger(Path file) throws SQLException {
        database = DriverManager.getConnection("jdbc:sqlite:" + file + "?journal_mode=wal&busy_timeout=30000");
        update("CREATE TABLE IF NOT EXISTS balances (account TEXT PRIMARY KEY, cents INTEGER NOT NULL)");
        update("CREATE TABLE IF NOT EXISTS positions (part INTEGER PRIMARY KEY, next INTEGER NOT NULL)");
        update("CREATE TABLE IF NOT EXISTS booked (part INTEGER, place INTEGER, PRIMARY KEY (part, place))");
    }

    /** The offset at which a consumer goes on. */
    long position(int partition) throws SQLException {
        try (PreparedStatement query = prepare("SELECT next FROM positions WHERE part = ?", partition);
                ResultSet row = query.executeQuery()) {
            return row.next() ? row.getLong(1) : 0;
        }
    }

    /** For a consumer. It reads in order, so one position for each partition tells what is done. False for a duplicate. */
    boolean bookInOrder(ConsumerRecord<String, String> payment) throws SQLException {
        return book(
                payment,
                "INSERT INTO positions VALUES (?, ? + 1) ON CONFLICT (part) DO UPDATE SET next = excluded.next WHERE next < excluded.next");
    }

    /** For a worker of a queue. Records come in any order, so each gets a row. False for a duplicate. */
    boolean bookInAnyOrder(ConsumerRecord<String, String> payment) throws SQLException {
        return book(payment, "INSERT INTO booked VALUES (?, ?) ON CONFLICT DO NOTHING");
    }

    private boolean book(ConsumerRecord<String, String> payment, String storePosition) throws SQLException {
        long cents = Long.parseLong(payment.value());
        update("BEGIN IMMEDIATE");
        try {
            boolean isNew = update(storePosition, payment.partition(), payment.offset()) == 1;
            if (isNew) {
                update(
                        "INSERT INTO balances VALUES (?, ?) ON CONFLICT (account) DO UPDATE SET cents = cents + excluded.cents",
                        payment.key(),
                        cents);
            }
            update("COMMIT");
            return isNew;
        } catch (SQLException e) {
            update("ROLLBACK");
            throw e;
        }
    }

    Map<String, Long> balances() throws SQLException {
        Map<String, Long> balances = new HashMap<>();
        try (Statement query = database.createStatement();
                ResultSet rows = query.executeQuery("SELECT account, cents FROM balances")) {
            while (rows.next()) {
                balances.put(rows.getString(1), rows.getLong(2));
            }
        }
        return balances;
    }

    private int update(String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = prepare(sql, values)) {
            return statement.executeUpdate();
        }
    }

    private PreparedStatement prepare(String sql, Object... values) throws SQLException {
        PreparedStatement statement = database.prepareStatement(sql);
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
        return statement;
    }

    @Override
    public void close() throws SQLException {
        database.close();
    }
}
