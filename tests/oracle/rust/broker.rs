//! A broker with made-up topics: enough for a producer to find out how many partitions there are.

use std::io::{self, Read, Write};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::thread;

const PRODUCE: i16 = 0;
const METADATA: i16 = 3;
const API_VERSIONS: i16 = 18;
const UNSUPPORTED_VERSION: i16 = 35;
/// The only broker, leader of every partition.
const NODE: i32 = 1;

/// The topic that has `partitions` partitions.
pub fn topic(partitions: i32) -> String {
    format!("of-{partitions}")
}

/// Serves one topic for each count on a free port until the process ends.
///
/// It answers requests for its API versions and for metadata (version 0 or 1). It reads all others
/// without an answer, which is what a producer that wants no acknowledgment expects.
pub fn serve(counts: Vec<i32>) -> io::Result<SocketAddr> {
    let listener = TcpListener::bind("127.0.0.1:0")?;
    let address = listener.local_addr()?;
    let metadata = [0, 1].map(|version| metadata(address, &counts, version));
    thread::spawn(move || {
        for connection in listener.incoming().flatten() {
            let metadata = metadata.clone();
            thread::spawn(move || answer(connection, &metadata));
        }
    });
    Ok(address)
}

/// Ends with an error when the client hangs up.
fn answer(mut connection: TcpStream, metadata: &[Vec<u8>; 2]) -> io::Result<()> {
    loop {
        let mut size = [0; 4];
        connection.read_exact(&mut size)?;
        let mut request = vec![0; u32::from_be_bytes(size) as usize];
        connection.read_exact(&mut request)?;
        let api = i16::from_be_bytes([request[0], request[1]]);
        let version = i16::from_be_bytes([request[2], request[3]]);
        let body = match api {
            METADATA => &metadata[usize::from(version > 0)],
            API_VERSIONS => &api_versions(version),
            _ => continue,
        };
        let correlation = &request[4..8];
        let size = (correlation.len() + body.len()) as u32;
        connection.write_all(&[&size.to_be_bytes(), correlation, body].concat())?;
    }
}

/// The body of an ApiVersions response in version 0. The error makes a client ask again in that
/// version.
fn api_versions(requested_version: i16) -> Vec<u8> {
    let mut body = Body(Vec::new());
    body.short(if requested_version == 0 { 0 } else { UNSUPPORTED_VERSION }).int(3);
    for (api, newest) in [(PRODUCE, 3), (METADATA, 1), (API_VERSIONS, 0)] {
        body.short(api).short(0).short(newest);
    }
    body.0
}

/// The body of a metadata response: brokers, then topics with their partitions.
fn metadata(address: SocketAddr, counts: &[i32], version: i16) -> Vec<u8> {
    let mut body = Body(Vec::new());
    body.int(1).int(NODE).text(&address.ip().to_string()).int(address.port().into());
    if version == 1 {
        body.short(-1).int(NODE); // No rack, and the controller.
    }
    body.int(counts.len() as i32);
    for &count in counts {
        body.short(0).text(&topic(count));
        if version == 1 {
            body.0.push(0); // Not internal.
        }
        body.int(count);
        for partition in 0..count {
            body.short(0).int(partition).int(NODE);
            body.int(1).int(NODE); // Replicas.
            body.int(1).int(NODE); // In sync.
        }
    }
    body.0
}

struct Body(Vec<u8>);

impl Body {
    fn short(&mut self, value: i16) -> &mut Self {
        self.0.extend(value.to_be_bytes());
        self
    }

    fn int(&mut self, value: i32) -> &mut Self {
        self.0.extend(value.to_be_bytes());
        self
    }

    fn text(&mut self, value: &str) -> &mut Self {
        self.short(value.len() as i16);
        self.0.extend(value.bytes());
        self
    }
}
