//! Compresses the text of a link, and checks that it is whole.
//!
//! Versions 1 and 2 deflate a CRC-32C of the text, followed by the text. Later versions leave the first line, the protocol's
//! name, uncompressed in front, so that a script can choose an engine. They deflate the checksum and the other lines with
//! a preset dictionary (as in RFC 1950 §2.2), which spares each link the field names.

use crc::{CRC_32_ISCSI, Crc, NoTable};
use miniz_oxide::deflate::core::{
    CompressorOxide, TDEFLFlush, compress_to_output, create_comp_flags_from_zip_params,
};
use miniz_oxide::inflate::decompress_to_vec_with_limit;

/// Links are short, so they need no table, which would be a part of every first visit.
static CHECKSUM: Crc<u32, NoTable> = Crc::<u32, NoTable>::new(&CRC_32_ISCSI);

/// The most bytes that a fragment may inflate to.
const INFLATED_BYTES_MAX: usize = 2 * 1024 * 1024;

/// Part of the format: changing one byte of it would break every saved link.
const DICTIONARY: &str = concat!(
    r#"{"chaos":{"chaos":{"beat_us_mean":,"clock":1,"corrupt_tail":0,"crash":,"cut":,"delay":,"delay_us_max":,"#,
    r#""disks_lost_max":0,"drop":,"duplicate":,"duplication_ppm":,"heal":,"hold":,"lose_disk":0,"loss_ppm":,"#,
    r#""partition":,"pause":,"release_ppm":,"restart":,"resume":,"slow_disk":,"victims_max":"#,
    r#"{"client":{"backoff_us":,"timeout_us":},"clients":,"nodes":,"options":{"break_rules":{"election_timeout_us_m"#,
    r#"{"workload":{"workload":{"begins_at_us":,"commands_per_client":0,"keys":,"think_us_mean":null}}]"#,
    r#"{"clock":{"drift_ppm":,"node":,"skew_us":{"disk":{"node":null,"options":{"sync_us_max":,"sync_us_min":"#,
    r#""long_tail",{"network":{"options":{"duplication_ppm":0,"jitter":"uniform","jitter_us_mean":,"#,
    r#""latency_us_min":,"loss_ppm":0,"reordering":true}}}]{"link":{"from":{"node":{"mend":{"from":{"node":"#,
    r#"{"corrupt_tail":{"node":{"lose_disk":{"node":{"operation":{"node":,"operation":"#,
    r#"{"transfer":{"amount":,"from":{"key":"alice","site":1},"to":{"key":"bob","site":2}}}}}]{"propose":{"value":"#,
    r#"{"get":{"key":{"command":{"client":0,"command":{"put":{"key":"a","value":"#,
    r#""script":[{"act":,"at_us":00000,"from_leader":false},{"act":"#,
    r#"{"delay":{"by_us":,"event":{"duplicate":{"after_us":,"event":{"deliver_now":{"event":{"choose":{"event":"#,
    r#"{"hold":{"event":{"release":{"event":{"drop":{"event":}},"Request c1>n1 @"Answer n1>c1 @ timer n"sync n"#,
    r#""AppendEntriesResponse n2>n1 @"RequestVote"Prepare"Promise"Accepted"Commit"Heartbeat"Gossip"#,
    r#"{"pause":{"node":{"resume":{"node":{"cut":{"both_ways":true,"from":{"node":0},"to":{"node":1}}}]"#,
    r#"{"partition":{"groups":[[0,1],[2,3,4]]}}],"heal"]{"restart":{"node":"lost""kept"{"crash":{"node":0,"unsynced":"torn"}}]"#,
);

/// Packs the lines of a link in the current version.
pub(super) fn seal(text: &str) -> Vec<u8> {
    let (first, rest) = text.split_once('\n').unwrap_or((text, ""));
    let mut packed = [first.as_bytes(), b"\n"].concat();
    let mut compressor = CompressorOxide::new(create_comp_flags_from_zip_params(9, 0, 0));
    // The flush ends the dictionary's output on a byte boundary, so it can be left out.
    compress_to_output(&mut compressor, DICTIONARY.as_bytes(), TDEFLFlush::Sync, |_| true);
    let content = [&CHECKSUM.checksum(text.as_bytes()).to_le_bytes(), rest.as_bytes()].concat();
    compress_to_output(&mut compressor, &content, TDEFLFlush::Finish, |bytes| {
        packed.extend_from_slice(bytes);
        true
    });
    packed
}

/// The lines of a link as far as they can be read, and whether they are whole.
pub(super) fn open(packed: &[u8], version: u32) -> Option<(Vec<u8>, bool)> {
    let (first, deflated, dictionary) = if version < 3 {
        (&[][..], packed, "")
    } else {
        let (first, deflated) =
            packed.split_at_checked(packed.iter().position(|byte| *byte == b'\n')? + 1)?;
        (first, deflated, DICTIONARY)
    };
    // The dictionary goes in front as a stored block (RFC 1951 §3.2.4).
    let length = dictionary.len() as u16;
    let header = [&[0][..], &length.to_le_bytes(), &(!length).to_le_bytes()].concat();
    let stream = [&header, dictionary.as_bytes(), deflated].concat();
    let (bytes, is_complete) = match decompress_to_vec_with_limit(&stream, INFLATED_BYTES_MAX) {
        Ok(bytes) => (bytes, true),
        Err(error) => (error.output, false),
    };
    let (checksum, rest) = bytes.get(dictionary.len()..)?.split_first_chunk::<4>()?;
    let text = [first, rest].concat();
    let is_whole = is_complete && CHECKSUM.checksum(&text) == u32::from_le_bytes(*checksum);
    Some((text, is_whole))
}
