"""What the published standards yield for a household: 我家该得多少."""
