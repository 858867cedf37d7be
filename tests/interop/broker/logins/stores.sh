#!/bin/sh
# Writes made-up certificates, and Java's stores of them, into the current folder.
set -eu
password=$1

certificate() {
    name=$1
    shift
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 \
        -subj "/CN=${name%-before}" -keyout "$name.key" -out "$name.pem" "$@"
}
tool() { LC_ALL=C.UTF-8 keytool -J-XX:TieredStopAtLevel=1 -noprompt "$@"; }
trust() { tool -importcert -storepass "$password" "$@"; }
convert() { tool -importkeystore -srcstorepass "$password" -deststorepass "$password" "$@"; }
export_key() {
    name=$1
    shift
    openssl pkcs12 -export -name "$name" -in "$name.pem" -inkey "$name.key" -passout "pass:$password" "$@"
}

certificate root
certificate stranger
certificate issuing -CA root.pem -CAkey root.key
# A renewal has replaced these two CAs. They have the same subjects, and other keys.
certificate root-before -addext subjectKeyIdentifier=none -addext authorityKeyIdentifier=none
certificate issuing-before -CA root.pem -CAkey root.key
cat root-before.pem root.pem >two-roots.pem
cat issuing-before.pem issuing.pem >two-issuing.pem
for leaf in server client; do
    certificate $leaf -CA issuing.pem -CAkey issuing.key \
        -addext basicConstraints=CA:FALSE -addext subjectAltName=IP:127.0.0.1
    cat $leaf.key $leaf.pem issuing.pem >$leaf-all.pem
done
openssl genrsa -out tokens.key 2048
cp issuing.pem issuing-only.pem
openssl pkcs8 -topk8 -v1 PBE-MD5-DES -provider legacy -provider default -in client.key \
    -passout "pass:$password" | cat - client.pem issuing.pem >client-des.pem

trust -file root.pem -keystore trust.jks -storetype JKS
trust -file root.pem -keystore trust.p12 -storetype PKCS12
trust -file root.pem -keystore trust-java8.p12 -storetype PKCS12 -J-Dkeystore.pkcs12.legacy
trust -file root.pem -keystore trust-rc4.p12 -storetype PKCS12 \
    -J-Dkeystore.pkcs12.certProtectionAlgorithm=PBEWithSHA1AndRC4_128
trust -file issuing.pem -keystore issuing-only.jks -storetype JKS
trust -file server.pem -keystore server-only.jks -storetype JKS
trust -file stranger.pem -keystore stranger.jks -storetype JKS
cp trust.p12 trust-p12.jks
openssl pkcs12 -export -nokeys -in root.pem -passout "pass:$password" -out unmarked.p12

export_key client -certfile issuing.pem -out client.p12
export_key client -certfile two-issuing.pem -out renewed.p12
export_key stranger -out two-keys.p12
convert -srckeystore client.p12 -destkeystore two-keys.p12
convert -srckeystore client.p12 -destkeystore client-java8.p12 -J-Dkeystore.pkcs12.legacy
convert -srckeystore client.p12 -destkeystore client.jceks -deststoretype JCEKS
convert -srckeystore client.p12 -destkeystore client.jks -deststoretype JKS \
    -srcalias client -destkeypass "$password-é€"
