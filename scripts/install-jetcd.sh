#!/bin/sh
# Installs jetcd and its dependencies into .cache/java for test/interop/java, with a `java-with-jetcd` wrapper that sets the classpath.
# Does nothing if pom.xml has not changed since the last installation.
set -eu
cd "$(dirname "$0")/.."
list=test/interop/java/pom.xml
folder=.cache/java
cmp -s "$list" "$folder/pom.xml" && exit 0
rm -rf "$folder"
mvn -q -B -ntp -f "$list" dependency:copy-dependencies -DincludeScope=runtime -DoutputDirectory="$PWD/$folder"
cat > "$folder/java-with-jetcd" << 'JAVA'
#!/bin/sh
exec java -cp "$(dirname "$0")/*" "$@"
JAVA
chmod +x "$folder/java-with-jetcd"
cp "$list" "$folder/pom.xml"
