//! Reads CSV and TSV as spreadsheets save them, and protects text that goes back into one.

use std::borrow::Cow;

use encoding_rs::Encoding;

use crate::cli::warn;

pub(super) type Row = Vec<String>;

/// The first bytes of a ZIP file (.xlsx, .ods, .numbers) and of an .xls file.
const WORKBOOK_SIGNATURES: [&[u8]; 2] = [b"PK\x03\x04", b"\xd0\xcf\x11\xe0"];
/// A spreadsheet shows a longer number in scientific notation, and saves it that way.
const DIGITS_MAX: usize = 11;

/// The rows that are not blank.
pub(super) fn read(bytes: &[u8], encoding: Option<&str>) -> Result<Vec<Row>, String> {
    let text = decode(bytes, encoding)?.replace("\r\n", "\n").replace('\r', "\n");
    // Joined files have several byte order marks, and old Windows tools end a file with Ctrl-Z.
    let text = text.replace(['\u{feff}', '\u{1a}'], "");
    // Excel's way to name the delimiter.
    if let [b's', b'e', b'p', b'=', delimiter, b'\n', rest @ ..] = text.as_bytes() {
        return split(rest, *delimiter);
    }
    // A tie goes to the last one, which is the least likely in a name.
    let candidates: Result<Vec<_>, _> = b",;\t".iter().map(|it| split(text.as_bytes(), *it)).collect();
    let split_rows = |rows: &Vec<Row>| rows.iter().filter(|row| row.len() > 1).count();
    Ok(candidates?.into_iter().max_by_key(split_rows).unwrap_or_default())
}

fn decode<'a>(bytes: &'a [u8], label: Option<&str>) -> Result<Cow<'a, str>, String> {
    if WORKBOOK_SIGNATURES.iter().any(|signature| bytes.starts_with(signature)) {
        return Err("this is a workbook or an archive. Save the sheet as CSV".to_owned());
    }
    let encoding = match label {
        Some(label) => {
            Encoding::for_label(label.as_bytes()).ok_or_else(|| format!("unknown encoding {label:?}"))?
        }
        None => {
            let mut detector = chardetng::EncodingDetector::new();
            detector.feed(bytes, true);
            detector.guess(None, true)
        }
    };
    let (text, used, is_malformed) = encoding.decode(bytes);
    let name = used.name();
    if is_malformed || text.contains('\0') {
        return Err(format!("this is not text in {name}. Save it as CSV in UTF-8, or use --encoding"));
    }
    if label.is_none() && !used.can_encode_everything() {
        warn(format_args!(
            "the sheet is not UTF-8, so it is read as {name}. If names look wrong, use --encoding"
        ));
    }
    Ok(text)
}

fn split(text: &[u8], delimiter: u8) -> Result<Vec<Row>, String> {
    let mut reader =
        csv::ReaderBuilder::new().has_headers(false).flexible(true).delimiter(delimiter).from_reader(text);
    let rows = reader.records().map(|record| record.map(|cells| cells.iter().map(str::to_owned).collect()));
    let mut rows: Vec<Row> = rows.collect::<Result<_, _>>().map_err(|error| error.to_string())?;
    rows.retain(|row| row.iter().any(|cell| !cell.trim().is_empty()));
    Ok(rows)
}

/// Adds an apostrophe where a spreadsheet would run the cell as a formula (OWASP, "CSV Injection"), or lose digits of it.
pub(super) fn as_text(cell: &str) -> String {
    let is_formula = cell.trim_start().starts_with(['=', '+', '-', '@', '＝', '＋', '－', '＠']);
    let loses_digits = cell.bytes().all(|byte| byte.is_ascii_digit())
        && (cell.len() > DIGITS_MAX || cell.len() > 1 && cell.starts_with('0'));
    format!("{}{cell}", if is_formula || loses_digits { "'" } else { "" })
}
