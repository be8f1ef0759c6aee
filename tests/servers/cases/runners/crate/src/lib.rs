#[test]
fn finds_its_manifest() {
    let folder = std::env::var("CARGO_MANIFEST_DIR").unwrap();
    assert!(std::path::Path::new(&folder).join("Cargo.toml").exists());
}
