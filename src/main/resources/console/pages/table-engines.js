// Connection snippets for query engines. The manual has the same one for Spark.
export const ENGINES = [['spark', 'Spark'], ['trino', 'Trino'], ['duckdb', 'DuckDB'], ['clickhouse', 'ClickHouse'], ['pyiceberg', 'PyIceberg'], ['polars', 'Polars']];

const VERSION = '1.12.0';
const quoted = (name) => (/^[a-z_][a-z0-9_]*$/i.test(name) ? name : `"${name}"`);

const BASIC = 'Basic BASE64_OF_USER_AND_PASSWORD';

// PyIceberg ignores an Authorization header in its properties, and splits a name given as text at every dot.
const loadInPython = (name, node, user) => `from pyiceberg.catalog import load_catalog
catalog = load_catalog("m", type="rest", uri="${node}/iceberg"${user ? `,
    auth={"type": "basic", "basic": {"username": ${JSON.stringify(user)}, "password": "PASSWORD"}}` : ''})
table = catalog.load_table(("topics", "${name}"))`;

const LINES = {
  spark: (name, node, user) => `spark-sql --packages org.apache.iceberg:iceberg-spark-runtime-4.1_2.13:${VERSION},org.apache.iceberg:iceberg-aws-bundle:${VERSION} \\
  --conf spark.sql.catalog.m=org.apache.iceberg.spark.SparkCatalog \\
  --conf spark.sql.catalog.m.type=rest \\
  --conf spark.sql.catalog.m.uri=${node}/iceberg \\
  --conf spark.sql.catalog.m.cache-enabled=false \\
  ${user ? `--conf spark.sql.catalog.m.header.Authorization="${BASIC}" ` : ''}-e 'SELECT * FROM m.topics.${quoted(name).replaceAll('"', '`')} LIMIT 10'`,
  trino: (name, node, user) => `# etc/catalog/m.properties
connector.name=iceberg
iceberg.catalog.type=rest
iceberg.rest-catalog.uri=${node}/iceberg
iceberg.rest-catalog.vended-credentials-enabled=true${user ? `\niceberg.rest-catalog.http-headers=Authorization: ${BASIC}` : ''}
fs.native-s3.enabled=true
s3.endpoint=${node}
s3.path-style-access=true
s3.region=us-east-1

SELECT * FROM m.topics.${quoted(name)} LIMIT 10;`,
  duckdb: (name, node) => `INSTALL iceberg; LOAD iceberg;
ATTACH '' AS m (TYPE iceberg, ENDPOINT '${node}/iceberg', AUTHORIZATION_TYPE 'none');
SELECT * FROM m.topics.${quoted(name)} LIMIT 10;`,
  clickhouse: (name, node, user) => `SET allow_database_iceberg = 1;
CREATE DATABASE m ENGINE = DataLakeCatalog('${node}/iceberg/v1')
  SETTINGS catalog_type = 'rest', warehouse = 'topics'${user ? `, auth_header = 'Authorization: ${BASIC}'` : ''};
SELECT * FROM m.\`topics.${name}\` LIMIT 10;`,
  pyiceberg: (name, node, user) => `${loadInPython(name, node, user)}
print(table.scan(limit=10).to_arrow())`,
  polars: (name, node, user) => `import polars
${loadInPython(name, node, user)}
print(polars.scan_iceberg(table, storage_options=table.config).head(10).collect())`,
};

/** With a user, the lines include HTTP Basic authentication with a placeholder for the password. */
export const linesFor = (engine, name, node, user) => LINES[engine](name, node, user);
