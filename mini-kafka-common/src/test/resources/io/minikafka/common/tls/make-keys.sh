#!/bin/sh
# Writes the files of this folder with OpenSSL 3. The keys protect nothing: they show the formats.
set -eu
cd "$(dirname "$0")"
password=pass:secret

openssl genrsa -traditional -out rsa-pkcs1.key 2048
openssl ecparam -genkey -name prime256v1 -out ec-sec1.key
openssl genpkey -algorithm ed25519 -out ed25519-pkcs8.key
for key in rsa-pkcs1 ec-sec1 ed25519-pkcs8; do
    openssl req -x509 -key "$key.key" -subj "/CN=${key%-*}" -days 36500 -out "${key%-*}.pem"
done

encrypt() {
    name=$1
    shift
    openssl pkcs8 -topk8 -in ec-sec1.key -passout "$password" -out "ec-$name.key" "$@"
}
encrypt aes256
encrypt aes128-sha1 -v2 aes128 -v2prf hmacWithSHA1
encrypt des3 -v2 des3
encrypt pkcs12 -v1 PBE-SHA1-3DES
encrypt scrypt -scrypt
openssl ec -in ec-sec1.key -aes256 -passout "$password" -out ec-proc-type.key
openssl x509 -in ec.pem -addtrust serverAuth -out ec-trusted.pem
openssl pkcs12 -export -in ec.pem -inkey ec-sec1.key -keypbe NONE -certpbe NONE -nomac -passout pass: -out ec-plain.p12
